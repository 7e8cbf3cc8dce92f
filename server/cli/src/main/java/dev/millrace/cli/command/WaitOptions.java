package dev.millrace.cli.command;

import dev.millrace.cli.client.RestClient;
import dev.millrace.cli.deploy.StatusWatch;
import java.time.Duration;
import org.apache.commons.cli.Options;

/** The options of commands that wait for connectors. */
public final class WaitOptions {
    private static final int WAIT_SECONDS = 60;
    private static final int SETTLE_SECONDS = 2;

    private WaitOptions() {}

    public static Options addTo(Options options) {
        return options.addOption(Command.valued(
                        "wait",
                        "SECONDS",
                        "The longest wait for the connectors' states; 0 does not wait. Default: " + WAIT_SECONDS + "."))
                .addOption(Command.valued(
                        "settle",
                        "SECONDS",
                        "The time that a started connector must run without a failure. Default: " + SETTLE_SECONDS
                                + "."));
    }

    public static StatusWatch watch(Invocation invocation, RestClient client) throws UsageException {
        return new StatusWatch(
                client,
                Duration.ofSeconds(invocation.number("wait", 0).orElse(WAIT_SECONDS)),
                Duration.ofSeconds(invocation.number("settle", 0).orElse(SETTLE_SECONDS)),
                invocation::progress);
    }
}
