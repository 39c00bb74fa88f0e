-- Imports are charged to an allowance of their own, and all other calls to the daily budgets.
ALTER TABLE model_usage ADD is_import boolean NOT NULL DEFAULT false;
ALTER TABLE model_usage_total
    ADD is_import boolean NOT NULL DEFAULT false,
    DROP CONSTRAINT model_usage_total_pkey,
    ADD PRIMARY KEY (payer, day, about_others, is_import);
