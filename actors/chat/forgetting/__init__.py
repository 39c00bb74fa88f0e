"""Forgetting, as it is asked for in chat."""

from actors.chat.forgetting.answering import Forgetting
from actors.chat.forgetting.retraction import CAN_BE_UNDONE, Forgotten, foreseen, restored, taken_back, unforgotten

__all__ = ["CAN_BE_UNDONE", "Forgetting", "Forgotten", "foreseen", "restored", "taken_back", "unforgotten"]
