package dev.millrace.cli.command;

import static org.apache.kafka.clients.CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG;

import dev.millrace.cli.access.BrokerAccess;
import dev.millrace.server.UserError;
import dev.millrace.server.config.PropertiesFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;

/** The options that name a cluster and the settings of its clients. */
public final class BrokerOptions {

    private static final String DEFAULT_SERVERS = "127.0.0.1:9092";

    private BrokerOptions() {}

    /** Adds the options of {@link #accessOrDefault}. */
    public static Options addTo(Options options) {
        return options.addOption(Command.valued(
                        "bootstrap-servers",
                        "HOST:PORT,...",
                        "Brokers of any cluster. Default: " + DEFAULT_SERVERS + "."))
                .addOption(commandConfig());
    }

    /** Returns the cluster of the options, or else that of a server without settings. */
    public static BrokerAccess accessOrDefault(Invocation invocation) throws UsageException {
        return access(invocation).orElse(BrokerAccess.of(DEFAULT_SERVERS));
    }

    public static Option commandConfig() {
        return Command.valued(
                "command-config",
                "FILE",
                "Properties of Kafka's clients, such as security.protocol, for the brokers in --bootstrap-servers or in the"
                        + " file's bootstrap.servers.");
    }

    /** Returns the cluster of {@code --bootstrap-servers} and {@code --command-config}; empty without both. */
    public static Optional<BrokerAccess> access(Invocation invocation) throws UsageException {
        Optional<String> named = invocation.value("bootstrap-servers");
        Optional<Path> file = invocation.value("command-config").map(Path::of);
        if (file.isEmpty()) {
            return named.map(BrokerAccess::of);
        }
        Map<String, String> settings = read(file.get());
        String inFile = settings.get(BOOTSTRAP_SERVERS_CONFIG);
        String servers = named.orElse(inFile);
        if (servers == null) {
            throw new UsageException("--command-config needs an address: add --bootstrap-servers, or "
                    + BOOTSTRAP_SERVERS_CONFIG + " to " + file.get());
        }
        if (inFile != null && !BrokerAccess.of(inFile).covers(servers)) {
            throw new UsageException(file.get() + " has the settings for " + inFile + ", not for " + servers
                    + ": remove --bootstrap-servers, or " + BOOTSTRAP_SERVERS_CONFIG + " from the file");
        }
        return Optional.of(BrokerAccess.of(servers).with(settings));
    }

    /** Resolves references to the file's config providers, as a client would. */
    private static Map<String, String> read(Path file) {
        if (!Files.exists(file)) {
            throw new UserError("--command-config " + file + ": no such file");
        }
        Map<String, String> settings =
                new HashMap<>(new AbstractConfig(new ConfigDef(), PropertiesFile.read(file), false).originalsStrings());
        settings.keySet().removeIf(name -> name.startsWith(AbstractConfig.CONFIG_PROVIDERS_CONFIG));
        return settings;
    }
}
