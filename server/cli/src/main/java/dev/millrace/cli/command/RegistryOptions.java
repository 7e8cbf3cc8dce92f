package dev.millrace.cli.command;

import dev.millrace.console.schemas.Subjects;
import dev.millrace.schemas.client.RegistryConfig;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.cli.Option;

/** The option that names a schema registry. */
public final class RegistryOptions {

    private static final String OPTION = "schema-registry-url";

    private RegistryOptions() {}

    public static Option url() {
        return Command.valued(
                OPTION, "URL", "The schema registry. Default: MILLRACE_URL, or " + RestCommand.DEFAULT_URL + ".");
    }

    /**
     * Returns the settings of a registry's client.
     *
     * @param ofFile the settings of {@code --command-config}, which may have the registry's address and login
     */
    public static Map<String, Object> settings(Invocation invocation, Map<String, String> ofFile)
            throws UsageException {
        String inFile = ofFile.get(RegistryConfig.URL);
        String url =
                invocation.value(OPTION).or(() -> Optional.ofNullable(inFile)).orElseGet(RestCommand::defaultUrl);
        // A login goes only to an address that the user has named.
        return Subjects.clientSettings(url, isNamed(invocation, ofFile) ? ofFile : Map.of());
    }

    /** Returns whether the user has named a registry, so that it must answer. */
    public static boolean isNamed(Invocation invocation, Map<String, String> ofFile) {
        return invocation.has(OPTION)
                || ofFile.containsKey(RegistryConfig.URL)
                || !RestCommand.defaultUrl().equals(RestCommand.DEFAULT_URL);
    }
}
