"""An LLM judges which entries “Speak for me” covers in a project."""
