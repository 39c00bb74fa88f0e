"""How the files of an upload are divided among jobs."""

from memory.journal.uploads import FileKey, FileRun, divide_into_runs

NOTES = dict.fromkeys(range(600), 1_000)


def test_many_small_files_share_jobs_and_keep_their_order() -> None:
    jobs = [run.job for run in divide_into_runs("u", NOTES)]
    places = [file.place for job in jobs for file in FileRun.model_validate(job.args).files]
    assert places == list(NOTES)
    assert len(jobs) < 70


def test_a_large_file_has_a_job_of_its_own() -> None:
    assert FileRun(upload="u", place=100) in divide_into_runs("u", NOTES | {100: 5_000_000})


def test_a_few_files_are_read_in_parallel() -> None:
    locks = {run.job.lock for run in divide_into_runs("u", dict.fromkeys(range(10), 1_000))}
    assert len(locks) == 10


def test_a_file_that_is_queued_again_waits_for_its_first_job() -> None:
    for run in divide_into_runs("u", NOTES):
        assert {file.job.lock for file in run.files} == {run.job.lock}


def test_a_job_that_an_earlier_version_queued_reads_its_file() -> None:
    assert FileRun.model_validate({"upload": "u", "place": 40}).files == [FileKey(upload="u", place=40)]
