# The hook for `go test`. The positional parameters are its arguments.

coverage=$postroom_watch/coverage
[ ! -d "$coverage" ] || echo "started go-$$ go" >>"$coverage/notes"

for word; do
    case "${word#-}" in
        json | -json | c | args | list | list=* | fuzz | fuzz=* | C | C=*) [ "$word" = "${word#-}" ] || exec go test "$@" ;;
    esac
done

profile=
option=
for word; do
    shift
    case "$option=$word" in
        -coverprofile=* | --coverprofile=*) profile=$word ;;
        =-coverprofile=* | =--coverprofile=*) profile=${word#*=} ;;
    esac
    if [ -n "$option" ]; then # this is its value
        option=
    else
        case "$word" in
            -failfast | -failfast=*) ! $postroom_keeps_going || continue ;;
            -*=* | -v | -x | -a | -race | -short | -cover | -trimpath | -benchmem | -fullpath | -asan | -msan) ;;
            -*) option=$word ;;
            *) ! $postroom_selects || continue ;; # a package
        esac
    fi
    set -- "$@" "$word"
done

if $postroom_selects_nothing; then # it only fills the build cache
    set -- "$@" -run '^$' ./...
elif $postroom_selects; then # a file does not compile without the rest of its package
    count=$#
    while IFS= read -r package; do
        if go list "$package" >/dev/null 2>&1; then # else it is in another module
            set -- "$@" "$package"
        fi
    done <"$postroom_watch/go-packages"
    [ $# -gt "$count" ] || record_and_exit . true # an empty record, which dates any stamp file
    set -- -count=1 "$@"
fi

# Our options would change the project's own figures, and atomic counters can hide a race. Before Go 1.20, `-coverpkg`
# also links every package into every test, and runs its `init`.
may_change_result() {
    case " $* $(go env GOFLAGS)" in
        *" -cover"* | *" --cover"* | *" -race"* | *" --race"*) return 0 ;;
    esac
    case "$(go version)" in
        *" go1.1"[0-9][.\ ]*) [ "$(go list ./... 2>/dev/null | wc -l)" -gt 1 ] ;;
        *) return 1 ;;
    esac
}

if [ -d "$coverage" ] && ! $postroom_only_measures && may_change_result "$@"; then
    echo "measuring could change the result of go test" >"$coverage/go.problem"
elif [ -d "$coverage" ]; then
    set -- -coverpkg=./... -coverprofile="$coverage/$$.out" "$@"
    after_run() {
        [ -z "$profile" ] || cp "$profile" "$coverage/$$.out"
        if [ "$status" != 0 ] && ! $postroom_only_measures && ! grep -q "$failed_test" "$record.log"; then
            echo "go test failed outside of its tests" >"$coverage/go.problem"
        fi
        # A package that panics writes no profile.
        grep -q '^panic: ' "$record.log" || echo "measured go-$$" >>"$coverage/notes"
    }
fi
record_and_exit '^--- FAIL' go test -v "$@"
