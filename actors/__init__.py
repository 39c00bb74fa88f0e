"""Twins, and the actors that host them."""

from parley.system.processes import reduce_garbage_collection

reduce_garbage_collection()  # here, because a Ray worker imports all that it needs before it calls any of our code
