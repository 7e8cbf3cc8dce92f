package dev.millrace.cli.command;

import static org.apache.kafka.clients.CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG;

import dev.millrace.cli.access.BrokerAccess;
import dev.millrace.cli.access.LoginFile;
import java.util.Optional;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;

/** The options that name a cluster and the settings of its clients. */
public final class BrokerOptions {

    static final String DEFAULT_SERVERS = "127.0.0.1:9092";

    private BrokerOptions() {}

    /** Adds the options of {@link #accessOrDefault}. */
    public static Options addTo(Options options) {
        return options.addOption(Command.valued(
                        "bootstrap-servers",
                        "HOST:PORT,...",
                        "Brokers of any cluster. Default: " + DEFAULT_SERVERS + "."))
                .addOption(commandConfig());
    }

    /** Returns the cluster of the options, else that of the environment's login file, else that of a server without settings. */
    public static BrokerAccess accessOrDefault(Invocation invocation) throws UsageException {
        Optional<BrokerAccess> named = access(invocation);
        return named.isPresent() ? named.get() : ofLogin(invocation).orElse(BrokerAccess.of(DEFAULT_SERVERS));
    }

    /** Returns the cluster that the login file names. */
    public static Optional<BrokerAccess> ofLogin(Invocation invocation) throws UsageException {
        LoginFile login = invocation.login();
        return login.bootstrapServers().map(login::brokers);
    }

    public static Option commandConfig() {
        return Command.valued(
                "command-config",
                "FILE",
                "Your login: properties of Kafka's clients, such as security.protocol. The file may name the addresses too."
                        + " Default: " + LoginFile.VARIABLE + ".");
    }

    /**
     * Returns the cluster of {@code --bootstrap-servers} and {@code --command-config}; empty without both. The environment's
     * login file chooses no cluster here, and is used only for its own.
     */
    public static Optional<BrokerAccess> access(Invocation invocation) throws UsageException {
        Optional<String> named = invocation.value("bootstrap-servers");
        boolean namesFile = invocation.has("command-config");
        if (named.isEmpty() && !namesFile) {
            return Optional.empty();
        }
        LoginFile login = invocation.login();
        String servers = named.or(login::bootstrapServers)
                .orElseThrow(() -> new UsageException("--command-config needs an address: add --bootstrap-servers, or "
                        + BOOTSTRAP_SERVERS_CONFIG + " to " + login));
        if (login.isFor(servers)) {
            return Optional.of(login.brokers(servers));
        }
        String mismatch =
                login + " has the settings for " + login.bootstrapServers().orElseThrow() + ", not for " + servers;
        if (namesFile) {
            throw new UsageException(
                    mismatch + ": remove --bootstrap-servers, or " + BOOTSTRAP_SERVERS_CONFIG + " from the file");
        }
        invocation.progress("warning: " + mismatch + ", and is not used");
        return Optional.of(BrokerAccess.of(servers));
    }
}
