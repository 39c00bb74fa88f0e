"""Shared text utilities: words, sentences, dates, times, prices, foods and language identification."""
