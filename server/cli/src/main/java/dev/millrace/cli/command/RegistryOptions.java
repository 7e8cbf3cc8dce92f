package dev.millrace.cli.command;

import dev.millrace.cli.access.BrokerAccess;
import dev.millrace.cli.access.LoginFile;
import dev.millrace.operations.schemas.Subjects;
import dev.millrace.server.config.RegistrySettings;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.cli.Option;
import org.jspecify.annotations.Nullable;

/** The option that names a schema registry. */
public final class RegistryOptions {

    private static final String OPTION = "schema-registry-url";

    private RegistryOptions() {}

    public static Option url() {
        return Command.valued(OPTION, "URL", "The schema registry. " + RestCommand.DEFAULTS);
    }

    /**
     * Returns the settings of a registry's client.
     *
     * @param brokers null for a command that calls the registry alone, and whose login is therefore meant for it
     */
    public static Map<String, Object> settings(Invocation invocation, @Nullable BrokerAccess brokers)
            throws UsageException {
        LoginFile login = login(invocation, brokers);
        // A login goes only to an address that the user has named.
        return named(invocation, login)
                .map(url -> Subjects.clientSettings(
                        url, login.registry(url, brokers == null, brokers == null ? "" : brokers.bootstrapServers())))
                .orElseGet(() -> Subjects.clientSettings(RestCommand.DEFAULT_URL, Map.of()));
    }

    /** Returns whether the user has named a registry, so that it must answer. */
    public static boolean isNamed(Invocation invocation, BrokerAccess brokers) throws UsageException {
        return named(invocation, login(invocation, brokers)).isPresent();
    }

    /** Returns the line for a registry that has answered {@link #settings} without brokers with status 401. */
    public static String refusal(Invocation invocation) throws UsageException {
        LoginFile login = invocation.login();
        Optional<String> named = named(invocation, login);
        String url = named.orElse(RestCommand.DEFAULT_URL);
        return RegistrySettings.withoutCredentials(url) + " "
                + login.http(url, named.isPresent()).refusal();
    }

    private static LoginFile login(Invocation invocation, @Nullable BrokerAccess brokers) throws UsageException {
        LoginFile login = invocation.login();
        return brokers == null || login.isFor(brokers.bootstrapServers()) ? login : LoginFile.NONE;
    }

    private static Optional<String> named(Invocation invocation, LoginFile login) throws UsageException {
        return invocation
                .value(OPTION)
                .or(login::registryUrl)
                .or(() -> RestCommand.urlOfEnvironment(invocation))
                .or(login::url);
    }
}
