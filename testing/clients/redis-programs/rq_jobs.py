"""RQ: a job with a result, a scheduled job, and a retry."""
import subprocess
import sys
import time
from datetime import datetime, timezone

from redis import Redis
from rq import Queue, Retry, get_current_job


def ran(name):
    """Notes a run, and returns how many the job has had."""
    return get_current_job().connection.hincrby("rq:runs", name)


def add(a, b):
    ran("add")
    return a + b


def later():
    ran("later")
    return time.time()


def flaky():
    if ran("flaky") == 1:
        raise RuntimeError("the first attempt fails")
    return "second attempt"


def result(job):
    deadline = time.monotonic() + 60
    while not job.is_finished:
        assert time.monotonic() < deadline, f"{job.func_name} is {job.get_status()}"
        time.sleep(0.05)
    return job.return_value()


def main():
    url = f"redis://127.0.0.1:{int(sys.argv[1])}"
    redis = Redis.from_url(url)
    queue = Queue(connection=redis)
    worker = subprocess.Popen(
        [sys.executable, "-m", "rq.cli", "worker", "--with-scheduler", "--url", url],
        cwd=sys.path[0],
        stdout=sys.stderr,
    )
    try:
        assert result(queue.enqueue("rq_jobs.add", 2, 3)) == 5
        due = int(time.time()) + 2  # RQ schedules by whole seconds
        assert result(queue.enqueue_at(datetime.fromtimestamp(due, timezone.utc), "rq_jobs.later")) >= due
        assert result(queue.enqueue("rq_jobs.flaky", retry=Retry(max=1))) == "second attempt"
    finally:
        worker.terminate()
        worker.wait()
    assert redis.hgetall("rq:runs") == {b"add": b"1", b"later": b"1", b"flaky": b"2"}
    print("rq_jobs: fine")


if __name__ == "__main__":
    main()
