"""Prints `.env.example`."""

from parley.settings import render_env_example

print(render_env_example(), end="")
