package dev.millrace.cli.command;

import dev.millrace.cli.client.RestClient;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;

/** A command that calls a worker's REST API. */
public abstract class RestCommand extends ResultCommand {
    static final String DEFAULT_URL = "http://127.0.0.1:8083";

    protected abstract Result run(Invocation invocation, RestClient client) throws Exception;

    @Override
    public final Options options() {
        return super.options().addOption(urlOption());
    }

    @Override
    protected final Result run(Invocation invocation) throws Exception {
        return run(invocation, client(invocation));
    }

    public static Option urlOption() {
        return Command.valued(
                "url", "URL", "The REST API of any worker. Default: MILLRACE_URL, or " + DEFAULT_URL + ".");
    }

    /** Returns a client for the worker of {@link #urlOption}. */
    public static RestClient client(Invocation invocation) throws UsageException {
        return new RestClient(invocation.value("url").orElseGet(RestCommand::defaultUrl));
    }

    static String defaultUrl() {
        return System.getenv().getOrDefault("MILLRACE_URL", DEFAULT_URL);
    }
}
