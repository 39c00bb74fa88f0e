"""The one way in which a twin judges options: code checks their facts, and a matcher reads the rest."""
