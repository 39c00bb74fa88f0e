"""What debates and polls share: the question, the state and journal, seats, words, and the twins' ballots."""
