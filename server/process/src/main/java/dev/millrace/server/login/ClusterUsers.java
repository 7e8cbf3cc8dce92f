package dev.millrace.server.login;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.millrace.connect.access.PrincipalAcls;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.UnsupportedSaslMechanismException;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Verifies a password or token by logging in to the brokers with it, and reads the user's ACLs. Thread-safe. */
public final class ClusterUsers implements Users {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterUsers.class);

    /** Also keeps the separators of SASL extensions out of a token. */
    private static final Pattern JWT = Pattern.compile("[\\w-]++\\.(?<claims>[\\w-]++)\\.[\\w-]*+");

    private static final ObjectMapper JSON = new ObjectMapper();

    private record Candidate(String user, Map<String, Object> clientSettings) {}

    private final List<SaslListener> listeners;
    private final AclSource acls;
    private final Set<String> superUsers;
    private final TrialLogin trial = new TrialLogin();
    private final AtomicReference<String> lastFailure = new AtomicReference<>("");

    /**
     * Creates the users.
     *
     * @param listeners empty when only certificates can log in
     * @param superUsers as far as this process knows them
     */
    public ClusterUsers(List<SaslListener> listeners, AclSource acls, Set<String> superUsers) {
        this.listeners = List.copyOf(listeners);
        this.acls = acls;
        this.superUsers = Set.copyOf(superUsers);
    }

    @Override
    public Account verify(Credential credential, @Nullable Account before) {
        try {
            Account account = credential instanceof Credential.Certificate certificate
                    ? account(certificate.principal(), false, Map.of())
                    : logIn(credential, before);
            lastFailure.set("");
            return account;
        } catch (IOException | KafkaException e) {
            // The cause may name hosts and files, which a stranger must not learn.
            String failure = e.getMessage() + (e.getCause() == null ? "" : ": " + e.getCause());
            if (!failure.equals(lastFailure.getAndSet(failure))) {
                LOG.warn("Logins on HTTP can't be verified: listeners={} error={}", listeners, failure);
            }
            throw Denial.unavailable("The brokers can't verify the login: try again later, or see this server's log");
        }
    }

    /** A user may have a password for one mechanism only. The one that has worked before is tried first. */
    private Account logIn(Credential credential, @Nullable Account before) throws IOException {
        List<Candidate> candidates = candidates(credential);
        if (before != null) {
            candidates.sort(Comparator.comparing(each -> !each.clientSettings().equals(before.clientSettings())));
        }
        Denial refusal = Denial.refused(
                "This server has no SASL listener that takes a " + credential.kind() + ": log in another way");
        for (Candidate candidate : candidates) {
            try {
                boolean mayAlterCluster = trial.mayAlterCluster(candidate.clientSettings());
                var principal = new KafkaPrincipal(KafkaPrincipal.USER_TYPE, candidate.user());
                return account(principal, mayAlterCluster, candidate.clientSettings());
            } catch (UnsupportedSaslMechanismException e) {
                LOG.debug("A mechanism is skipped: {}", e.getMessage());
            } catch (SaslAuthenticationException e) {
                refusal = credential instanceof Credential.Token
                        ? Denial.refused("The token is expired or not valid here: get a new one")
                        : Denial.wrongPassword();
            }
        }
        throw refusal;
    }

    private List<Candidate> candidates(Credential credential) {
        List<Candidate> candidates = new ArrayList<>();
        for (SaslListener listener : listeners) {
            if (credential instanceof Credential.Password password) {
                listener.clientSettings(password)
                        .forEach(settings -> candidates.add(new Candidate(password.user(), settings)));
            } else if (credential instanceof Credential.Token token) {
                listener.clientSettings(token)
                        .forEach(settings ->
                                candidates.add(new Candidate(subject(token, listener.subjectClaim()), settings)));
            }
        }
        return candidates;
    }

    /** The name counts only after a broker has verified the token's signature. */
    private static String subject(Credential.Token token, String claim) {
        Matcher parts = JWT.matcher(token.text());
        Denial malformed = Denial.refused("The token is no JWT with the claim " + claim + ": get another one");
        if (!parts.matches()) {
            throw malformed;
        }
        try {
            JsonNode subject = JSON.readTree(Base64.getUrlDecoder().decode(parts.group("claims")))
                    .path(claim);
            if (!subject.isTextual() || subject.asText().isBlank()) {
                throw malformed;
            }
            return subject.asText().trim(); // As Kafka does.
        } catch (IOException | IllegalArgumentException e) {
            throw malformed;
        }
    }

    private Account account(KafkaPrincipal principal, boolean mayAlterCluster, Map<String, Object> clientSettings) {
        // With a principal.builder.class, the broker may know a login under another name. So it has to agree.
        boolean unlimited = mayAlterCluster || clientSettings.isEmpty();
        if (unlimited && superUsers.contains(principal.toString())) {
            return new Account(principal, true, null, clientSettings);
        }
        Optional<Collection<AclBinding>> own = aclsOf(principal.toString());
        if (own.isEmpty()) {
            // Without an authorizer each user may do everything, unless the broker that took the login has one.
            return new Account(principal, unlimited, unlimited ? null : List.of(), clientSettings);
        }
        List<AclBinding> bindings = new ArrayList<>(own.get());
        aclsOf(PrincipalAcls.ALL_USERS).ifPresent(bindings::addAll);
        // The broker has seen the address of this process. Where addresses matter, the client's own must decide.
        boolean dependsOnAddress = bindings.stream()
                .anyMatch(acl -> acl.pattern().resourceType() == ResourceType.CLUSTER
                        && (acl.entry().operation() == AclOperation.ALTER
                                || acl.entry().operation() == AclOperation.ALL)
                        && !acl.entry().host().equals("*"));
        return new Account(principal, mayAlterCluster && !dependsOnAddress, List.copyOf(bindings), clientSettings);
    }

    private Optional<Collection<AclBinding>> aclsOf(String principal) {
        return acls.find(new AclBindingFilter(
                ResourcePatternFilter.ANY,
                new AccessControlEntryFilter(principal, null, AclOperation.ANY, AclPermissionType.ANY)));
    }
}
