"""limits: a fixed and a moving window refuse the fourth request."""
import sys

from limits import parse, storage, strategies

store = storage.storage_from_string(f"redis://127.0.0.1:{int(sys.argv[1])}")
limit = parse("3/hour")

for strategy in strategies.FixedWindowRateLimiter, strategies.MovingWindowRateLimiter:
    limiter, name = strategy(store), strategy.__name__
    assert [limiter.hit(limit, name, "ada") for _ in range(4)] == [True, True, True, False], name
    assert limiter.hit(limit, name, "grace"), name
    assert limiter.get_window_stats(limit, name, "grace")[1] == 2, name

print("limits_windows: fine")
