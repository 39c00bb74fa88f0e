"""Read imports that were extracted offline again, with an LLM.

The text comes from the journal rather than from the original files, so an erased sentence cannot return.
"""
