"""Whether a twin's chat finds the standing decision in a project that is far larger than a prompt."""
