package dev.millrace.cli.command;

import dev.millrace.cli.client.RestClient;
import org.apache.commons.cli.Options;

/** A command that calls a worker's REST API. */
public abstract class RestCommand extends ResultCommand {
    static final String DEFAULT_URL = "http://127.0.0.1:8083";

    protected abstract Result run(Invocation invocation, RestClient client) throws Exception;

    @Override
    public final Options options() {
        return super.options()
                .addOption(Command.valued(
                        "url", "URL", "The REST API of any worker. Default: MILLRACE_URL, or " + DEFAULT_URL + "."));
    }

    @Override
    protected final Result run(Invocation invocation) throws Exception {
        String url = invocation.value("url").orElseGet(RestCommand::defaultUrl);
        return run(invocation, new RestClient(url));
    }

    static String defaultUrl() {
        return System.getenv().getOrDefault("MILLRACE_URL", DEFAULT_URL);
    }
}
