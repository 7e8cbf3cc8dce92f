package dev.millrace.cli.command;

import dev.millrace.cli.access.LoginFile;
import dev.millrace.cli.client.RestClient;
import java.util.Optional;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;

/** A command that calls a worker's REST API. */
public abstract class RestCommand extends ResultCommand {
    static final String DEFAULT_URL = "http://127.0.0.1:8083";
    static final String DEFAULTS = "Default: MILLRACE_URL, the login file's, or " + DEFAULT_URL + ".";

    protected RestCommand(String name, String arguments, String description) {
        super(name, arguments, description);
    }

    protected abstract Result run(Invocation invocation, RestClient client) throws Exception;

    @Override
    public final Options options() {
        return super.options().addOption(urlOption()).addOption(BrokerOptions.commandConfig());
    }

    @Override
    protected final Result run(Invocation invocation) throws Exception {
        return run(invocation, client(invocation));
    }

    public static Option urlOption() {
        return Command.valued("url", "URL", "The REST API of any worker. " + DEFAULTS);
    }

    /** Returns a client for the worker of {@link #urlOption}. */
    public static RestClient client(Invocation invocation) throws UsageException {
        LoginFile login = invocation.login();
        return namedUrl(invocation)
                .map(url -> new RestClient(url, login))
                .orElseGet(() -> new RestClient(DEFAULT_URL, login.http(DEFAULT_URL, false)));
    }

    /** Returns the address of the option, of the environment or of the login file. */
    public static Optional<String> namedUrl(Invocation invocation) throws UsageException {
        return invocation.value("url").or(() -> urlOfEnvironment(invocation)).or(invocation.login()::url);
    }

    static Optional<String> urlOfEnvironment(Invocation invocation) {
        return invocation.variable("MILLRACE_URL");
    }
}
