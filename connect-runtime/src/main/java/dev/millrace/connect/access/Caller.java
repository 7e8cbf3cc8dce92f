package dev.millrace.connect.access;

import java.util.Optional;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;

/** The user behind an HTTP request. A JAX-RS method receives it as a {@code @Context} parameter. Immutable. */
public final class Caller {

    /** The caller of a server without logins. */
    public static final Caller ANYONE = new Caller(KafkaPrincipal.ANONYMOUS, HttpRole.ADMINISTER, null, null);

    private final KafkaPrincipal principal;
    private final HttpRole role;
    private final @Nullable PrincipalAcls acls;
    private final @Nullable BrokerLogin login;

    /**
     * Creates a caller who has logged in.
     *
     * @param acls null when no ACL limits the user
     * @param login null for a client certificate
     */
    public Caller(KafkaPrincipal principal, HttpRole role, @Nullable PrincipalAcls acls, @Nullable BrokerLogin login) {
        this.principal = principal;
        this.role = role;
        this.acls = acls;
        this.login = login;
    }

    /** Returns false on a server without logins. */
    public boolean isLoggedIn() {
        return this != ANYONE;
    }

    public KafkaPrincipal principal() {
        return principal;
    }

    public HttpRole role() {
        return role;
    }

    public boolean has(HttpRole needed) {
        return role.includes(needed);
    }

    /** Returns whether the user's ACLs allow an operation. A role gives no such right. */
    public boolean may(AclOperation operation, ResourceType type, String name) {
        return acls == null || acls.allows(operation, type, name);
    }

    /** Returns the means to act as the user on the brokers; empty for a client certificate, and without logins. */
    public Optional<BrokerLogin> login() {
        return Optional.ofNullable(login);
    }

    @Override
    public String toString() {
        return principal + " (" + role + ")";
    }
}
