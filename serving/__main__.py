"""Run the `parley` command with a specific interpreter, as `python -m serving`."""

from serving.cli import main

if __name__ == "__main__":
    main()
