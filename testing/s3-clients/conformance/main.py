"""
Checks an S3 gateway against the Amazon S3 API reference. Cases run concurrently.

Usage: main.py [name of a case or file ...]; ../run starts a gateway for it. Exits with 1 if a case fails.
"""
import concurrent.futures
import sys
import traceback

import access
import answers
import buckets
import checksums
import copies
import details
import edges
import encryption
import later
import listings
import locks
import more
import objects
import owners
import permissions
import settings
import versions
import world


def play(case):
    """Returns the failures and the number of checks."""
    before = world.checks()
    world.differences().clear()
    failures = []
    try:
        case()
    except Exception as failed:  # pylint: disable=broad-except
        place = [frame for frame in traceback.extract_tb(failed.__traceback__) if frame.name == case.__name__][-1]
        failures.append('line %d: %s: %s' % (place.lineno, type(failed).__name__, str(failed)[:400]))
    return world.differences() + failures, world.checks() - before


def main(wanted):
    modules = (buckets, listings, objects, copies, checksums, access, versions, locks, settings, encryption, owners, details, more, later, edges,
               permissions, answers)
    cases = [(module.__name__, case) for module in modules for case in module.CASES
             if not wanted or case.__name__ in wanted or module.__name__ in wanted]
    with concurrent.futures.ThreadPoolExecutor(4) as threads:
        results = list(threads.map(play, [case for _, case in cases]))
    for (module, case), (failures, _) in zip(cases, results):
        for failure in failures:
            print('FAILED %s.%s, %s' % (module, case.__name__, failure))
    failed = sum(1 for failures, _ in results if failures)
    print('%d cases with %d comparisons, %d cases failed' % (len(cases), sum(count for _, count in results), failed))
    return 1 if failed or not cases else 0


if __name__ == '__main__':
    sys.exit(main(sys.argv[1:]))
