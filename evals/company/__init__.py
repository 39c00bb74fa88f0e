"""Is a twin good company? A blind judge compares its chat with a plain one that has all the person's text."""

from pathlib import Path

DEV = Path(__file__).with_name("dev.json")
