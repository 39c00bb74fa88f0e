"""`python -m evals chaos`: kills server processes under load, then checks that nothing was lost or duplicated."""
