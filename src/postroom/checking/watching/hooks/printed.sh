# For the runners whose record is what they print.

# turbo or moon may store the exit code.
if [ -n "$TURBO_HASH" ] && [ -z "$TURBO_POSTROOM_UNCACHED" ] || [ "${MOON_CACHE%write}" != "$MOON_CACHE" ]; then
    postroom_keeps_going=false postroom_selects=false postroom_selects_nothing=false postroom_cargo_targets=
fi

# Usage: record_and_exit FAILED_TEST COMMAND...
# FAILED_TEST is a pattern for a line that shows a failed test.
record_and_exit() {
    failed_test=$1
    shift
    record=$postroom_watch/records/$(date +%s)000-$$
    { PATH=$others "$@" 2>&1; echo $? >"$record.status"; } | tee "$record.log"
    status=$(cat "$record.status")
    after_run
    name_failures <"$record.log" | tee -a "$postroom_watch/failures" >"$record.failures"
    if $postroom_keeps_exit_code || has_new_failure; then
        printf '\npostroom: end\n' >>"$record.log"
        exit "$status"
    fi
    ending=end
    if [ "$status" != 0 ] && $postroom_keeps_going && grep -q "$failed_test" "$record.log"; then
        ending="end, hides failure"
        status=0
    fi
    printf '\npostroom: %s\n' "$ending" >>"$record.log"
    if $postroom_selects; then
        exit 0
    fi
    exit "$status"
}

# Go's failed tests and builds, and Cargo's failed tests. A doctest's name has its line, which may change.
name_failures() {
    sed -n -e 's/ (line [0-9]*)//' \
        -e 's/^--- FAIL: \([^ ]*\).*/\1/p' -e 's/^FAIL[[:space:]]*\([^ ]*\) \[.* failed\]$/\1/p' \
        -e 's/^test \(.*\) \.\.\. FAILED$/\1/p' -e 's/^---- \(.*\) stdout ----$/\1/p'
}

has_new_failure() {
    [ "$status" != 0 ] && [ -e "$postroom_watch/old-failures" ] || return 1
    [ ! -s "$record.failures" ] || grep -qvxFf "$postroom_watch/old-failures" "$record.failures"
}

after_run() { :; }
