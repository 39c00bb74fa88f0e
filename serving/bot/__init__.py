"""The chat bot: a group decides in its own chat, and each member talks to their twin in a direct chat."""
