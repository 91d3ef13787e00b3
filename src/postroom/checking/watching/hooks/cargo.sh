# The hook for `cargo test`. The positional parameters are its arguments.

for word; do
    case "$word" in
        -q | --quiet | --no-run | --nocapture | --no-capture | --format* | --message-format*) exec cargo test "$@" ;;
    esac
done

option=
for word; do
    shift
    if [ "$word" = --no-fail-fast ]; then
        continue
    fi
    if [ -n "$postroom_cargo_targets" ]; then # these take the place of the command's targets
        previous=$option
        option=$word
        case "$previous $word" in
            "--test "* | *" --test" | *" --test="*) continue ;;
            *" --all-targets" | *" --lib" | *" --bins" | *" --tests" | *" --examples" | *" --benches") continue ;;
        esac
    fi
    set -- "$@" "$word"
done

record_and_exit '^test result: FAILED' cargo test --no-fail-fast $postroom_cargo_targets "$@"
