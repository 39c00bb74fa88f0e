"""Notifications: the inbox, e-mail and calendar invitations."""
