# Questions from the minutes in https://github.com/tc39/notes, in our own words. `Case` in minutes.py has the format.
# The speakers took a stance, and did not present the item. They were chosen before any twin was run.

- id: short-windows
  file: meetings/2025-07/july-29.md
  heading: Iterator Chunking for Stage 2.7
  topic: chunking|sliding window
  speakers: [2, 3, 4, 7]
  question: Should the two kinds of sliding window be one iterator method with a parameter, rather than two methods?
  description: >-
    Iterators are to get sliding windows of a given size. If the input is shorter than one window, some callers need
    no window and others need one short window. For all other inputs the two behaviours are the same.

- id: enum-casing
  file: meetings/2025-09/september-22.md
  heading: strings-as-enums
  topic: kebab|camel.?case
  speakers: [3, 4, 5, 10]
  question: Should all new JavaScript APIs, including those of Intl, spell their string enum values in kebab-case?
  description: >-
    Some options take one of a few fixed strings, and a value of several words can be "two-words" or "twoWords".
    Web platform APIs mostly use the first form, and the existing APIs of Intl and Temporal mostly the second.

- id: bulk-append
  file: meetings/2025-09/september-22.md
  heading: pushAll
  topic: pushAll
  speakers: [2, 3, 4, 6, 8]
  question: Does JavaScript need a new built-in method that appends all elements of an array or iterable to an array?
  description: >-
    Today people write push(...items), a loop or concat. The first can overflow the stack if there are very many
    items, at a size that depends on the engine.

- id: text-encoding
  file: meetings/2025-11/november-18.md
  heading: Import Text
  topic: import (text|bytes|buffer)
  speakers: [2, 4, 7, 10]
  question: Should a proposal for importing text files deal with their character encoding, for example with an option?
  description: >-
    An import with the attribute type "text" would give a file's content as a string, much as JSON can be imported.
    The draft says nothing on how bytes become that string, so each host would decide.

- id: weak-keys
  file: meetings/2025-11/november-19.md
  heading: Composites comparator choice
  topic: composite|records? (and|&) tuples?|R&T
  speakers: [4, 5, 6]
  question: Should WeakMap and WeakSet accept interned composite keys even if such an entry can never be collected?
  description: >-
    A composite is a proposed immutable object, and two with equal contents would be the same object. One that holds
    only primitives can be created again at any time. A weak collection must then either keep its entry for ever,
    or throw when it is added, although it takes every other object.

- id: exhaustion
  file: meetings/2025-11/november-19.md
  heading: Implementation-defined limits
  topic: \bOOM\b|out.of.memory|panicking|fail.fast
  speakers: [3, 6, 7, 8]
  question: Should a program that exhausts memory or a similar limit be terminated, rather than get a catchable error?
  description: >-
    Engines have limits on memory, the stack and the sizes of strings and arrays. The specification mostly does not
    say what happens beyond them. Today engines throw in some of these cases, and crash in others.

- id: non-index-keys
  file: meetings/2025-11/november-20.md
  heading: getNonIndexStringProperties
  topic: non.?index|propertyCount
  speakers: [2, 3, 5, 6]
  question: Should JavaScript get a built-in that lists only those string keys of an array that are not indices?
  description: >-
    Arrays and typed arrays can have extra named properties. Code that looks for them, such as a logger, a deep
    comparison or a validator, today lists all keys and filters out the indices.
