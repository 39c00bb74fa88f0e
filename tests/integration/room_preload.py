"""Preloads the question parser in the process that test rooms are forked from."""

from tests.integration.room_process import make_room_config

make_room_config("any")
