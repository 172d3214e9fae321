"""redis-py's lock(): a second locker is refused until the first has let go, or its time is over."""
import sys

from redis import Redis
from redis.exceptions import LockNotOwnedError

one, other = (Redis("127.0.0.1", int(sys.argv[1])) for _ in range(2))

second = other.lock("py:a", timeout=30)
with one.lock("py:a", timeout=30) as first:
    assert not second.acquire(blocking=False)
    first.extend(300)
    assert one.ttl("py:a") > 300
    first.reacquire()
    assert one.ttl("py:a") <= 30
assert second.acquire(blocking=False)
second.release()

forgotten = one.lock("py:b", timeout=0.3)
assert forgotten.acquire(blocking=False)
with other.lock("py:b", timeout=30, blocking_timeout=30):
    try:
        forgotten.release()
        raise AssertionError("released the lock of another")
    except LockNotOwnedError:
        pass

print("redis_lock: fine")
