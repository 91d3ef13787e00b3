from postroom.core.metrics import Histogram


def test_a_batch_is_counted_like_single_observations():
    single, batch = (Histogram("h", "", buckets=(1, 2, 5), registry=None) for _ in range(2))
    for amount in (amounts := [9, 0, 1, 1, 2.5, 5]):
        single.observe(amount)
    batch.observe_all(amounts)
    assert batch.collect()[0].samples[:-1] == single.collect()[0].samples[:-1]  # the last is the time of creation
