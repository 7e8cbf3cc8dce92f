package dev.millrace.server.login;

import dev.millrace.connect.access.BrokerLogin;
import dev.millrace.connect.access.Caller;
import dev.millrace.connect.access.HttpRole;
import dev.millrace.connect.access.PrincipalAcls;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** An accepted credential, with the latest account of its user. Thread-safe. */
public final class Login implements BrokerLogin {

    private final Credential credential;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private volatile Account account;

    Login(Credential credential, Account account) {
        this.credential = credential;
        this.account = account;
    }

    public Credential credential() {
        return credential;
    }

    public KafkaPrincipal principal() {
        return account.principal();
    }

    /** Returns the user as a caller from an IP address; empty when it has no role there. */
    public Optional<Caller> caller(String address) {
        Account latest = account;
        List<AclBinding> bindings = latest.acls();
        PrincipalAcls acls = bindings == null ? null : new PrincipalAcls(latest.principal(), address, bindings);
        Optional<HttpRole> role =
                latest.administrator() || acls == null ? Optional.of(HttpRole.ADMINISTER) : acls.role();
        BrokerLogin login = credential instanceof Credential.Certificate ? null : this;
        return role.map(granted -> new Caller(latest.principal(), granted, acls, login));
    }

    @Override
    public Map<String, Object> clientSettings() {
        return account.clientSettings();
    }

    @Override
    public CompletionStage<Void> ended() {
        return ended.minimalCompletionStage();
    }

    Account account() {
        return account;
    }

    void update(Account latest) {
        account = latest;
    }

    /** The listeners close Kafka clients, so they run on another thread. */
    void end() {
        var unused = ended.completeAsync(() -> null);
    }
}
