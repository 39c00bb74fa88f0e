"""The mediator, which drafts compromises and revises them against objections."""
