"""Celery, with the cache as broker and as store of results: a task with a result, and one with an eta."""
import os
import subprocess
import sys
import time
from datetime import datetime, timezone

from celery import Celery
from redis import Redis

if __name__ == "__main__":  # the worker imports this file too
    os.environ["CACHE_URL"] = f"redis://127.0.0.1:{int(sys.argv[1])}"
url = os.environ["CACHE_URL"]
app = Celery("celery_tasks", broker=url, backend=url)
redis = Redis.from_url(url, decode_responses=True)


@app.task
def add(a, b):
    redis.rpush("celery:runs", "add")
    return a + b


@app.task
def later():
    redis.rpush("celery:runs", "later")
    return time.time()


def main():
    worker = subprocess.Popen(
        [sys.executable, "-m", "celery", "--app", "celery_tasks", "worker", "--concurrency", "1"],
        cwd=sys.path[0],
        stdout=sys.stderr,
    )
    try:
        assert add.delay(2, 3).get(timeout=60) == 5
        due = time.time() + 1
        assert later.apply_async(eta=datetime.fromtimestamp(due, timezone.utc)).get(timeout=60) >= due
    finally:
        worker.terminate()
        worker.wait()
    assert worker.returncode == 0, worker.returncode
    assert redis.lrange("celery:runs", 0, -1) == ["add", "later"]
    assert not redis.exists("celery", "unacked"), "a task is left in the broker"
    print("celery_tasks: fine")


if __name__ == "__main__":
    main()
