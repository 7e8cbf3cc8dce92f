package dev.millrace.console.identity;

import dev.millrace.connect.access.BrokerLogin;
import dev.millrace.connect.access.MissingRightsException;
import dev.millrace.connect.access.Right;
import dev.millrace.console.ConsoleContext;
import dev.millrace.operations.cluster.ClusterClient;
import dev.millrace.operations.cluster.groups.Groups;
import dev.millrace.rows.Causes;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.security.JaasContext;

/** The identity of the process, with the clients that all requests share. */
record ServerIdentity(ConsoleContext context) implements Identity {

    /** Stands in a command for a name that only the brokers know, as that of a certificate or token. */
    private static final String UNKNOWN_USER = "SERVER_USER";

    @Override
    public BrokerLogin consumerLogin() {
        return context.consumerLogin();
    }

    @Override
    public Map<String, Object> producerSettings() {
        return context.producerSettings();
    }

    @Override
    public <T> T withClient(Function<ClusterClient, T> work) {
        return work.apply(context.cluster().client());
    }

    @Override
    public <T> T withGroups(Function<Groups, T> work) {
        return work.apply(context.cluster().groupSource());
    }

    @Override
    public <T> T needing(List<Right> rights, Supplier<T> work) {
        try {
            return work.get();
        } catch (RuntimeException e) {
            if (Causes.include(e, AuthorizationException.class)) {
                throw MissingRightsException.ofServer(user(), rights);
            }
            throw e;
        }
    }

    private String user() {
        Object jaas = context.consumerSettings().get(SaslConfigs.SASL_JAAS_CONFIG);
        if (jaas == null) {
            return UNKNOWN_USER;
        }
        Password login = jaas instanceof Password password ? password : new Password(jaas.toString());
        Object name = JaasContext.loadClientContext(Map.of(SaslConfigs.SASL_JAAS_CONFIG, login))
                .configurationEntries()
                .get(0)
                .getOptions()
                .get("username");
        return name == null ? UNKNOWN_USER : name.toString();
    }
}
