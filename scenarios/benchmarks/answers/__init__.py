"""Benchmark of offline search: does it find the answering sentence, and abstain if there is none?"""
