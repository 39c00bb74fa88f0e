"""Build the options of a vote from proposed candidates and the participants' ratings."""
