"""The language model: an OpenAI-compatible endpoint through AutoGen's client, with retries, fallback and budgets.

`OpenAIModel` is the `parley.ports.ChatModel`; importing it costs no vendor until one is built.
"""
