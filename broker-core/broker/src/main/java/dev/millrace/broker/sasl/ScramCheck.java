package dev.millrace.broker.sasl;

import dev.millrace.broker.metadata.image.ClientImage;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.ScramCredentialCallback;
import org.apache.kafka.common.security.scram.ScramLoginModule;
import org.apache.kafka.common.security.scram.internals.ScramCredentialUtils;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.token.delegation.internals.DelegationTokenCredentialCallback;
import org.jspecify.annotations.Nullable;

/** Looks up SCRAM credentials in the cluster's metadata. */
final class ScramCheck implements CredentialCheck {

    private final String mechanism;
    private final Supplier<ClientImage> clients;

    /** Reading the metadata takes logins between nodes, so the nodes' own user counts until the metadata has one of its name. */
    private final Map<String, ScramCredential> nodeUser;

    /** @param forNodes whether the nodes log in to each other with this listener and mechanism */
    ScramCheck(MechanismSettings settings, Supplier<ClientImage> clients, boolean forNodes) {
        this.mechanism = settings.mechanism;
        this.clients = clients;
        List<AppConfigurationEntry> jaas = settings.jaasEntries();
        String user = JaasContext.configEntryOption(jaas, "username", ScramLoginModule.class.getName());
        String password = JaasContext.configEntryOption(jaas, "password", ScramLoginModule.class.getName());
        this.nodeUser = forNodes && user != null && password != null && !password.isEmpty()
                ? Map.of(user, salted(ScramMechanism.forMechanismName(mechanism), password))
                : Map.of();
    }

    private static ScramCredential salted(ScramMechanism mechanism, String password) {
        try {
            return new ScramFormatter(mechanism).generateCredential(password, mechanism.minIterations());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every JDK has the algorithms of " + mechanism, e);
        }
    }

    @Override
    public @Nullable String handle(Callback[] callbacks) throws UnsupportedCallbackException {
        String user = "";
        for (Callback callback : callbacks) {
            if (callback instanceof NameCallback name) {
                user = name.getDefaultName();
            } else if (callback instanceof DelegationTokenCredentialCallback) {
                return "delegation tokens are not supported";
            } else if (callback instanceof ScramCredentialCallback request) {
                ScramCredential credential = credentialOf(user);
                if (credential == null) {
                    return "no such user with this mechanism";
                }
                request.scramCredential(credential);
            } else {
                throw new UnsupportedCallbackException(callback);
            }
        }
        return null;
    }

    private @Nullable ScramCredential credentialOf(String user) {
        String stored = clients.get().credentials().getOrDefault(user, Map.of()).get(mechanism);
        return stored == null ? nodeUser.get(user) : ScramCredentialUtils.credentialFromString(stored);
    }
}
