package dev.millrace.cli.users;

import dev.millrace.connect.access.HttpRole;
import dev.millrace.connect.access.PrincipalAcls;
import dev.millrace.connect.access.RoleAcls;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/**
 * The users and ACLs of a cluster at one moment. Immutable.
 *
 * @param mechanisms those for which a user has a password, by the user's name
 */
public record Accounts(Map<String, List<ScramMechanism>> mechanisms, Set<AclBinding> acls) {

    /** Returns the users with a password or an ACL. Those without a password log in by a certificate, a token or PLAIN. */
    public Set<String> names() {
        Set<String> names = new TreeSet<>(mechanisms.keySet());
        acls.forEach(acl -> names.add(Principals.name(acl.entry().principal())));
        return names;
    }

    public List<ScramMechanism> mechanismsOf(KafkaPrincipal user) {
        return user.getPrincipalType().equals(KafkaPrincipal.USER_TYPE)
                ? mechanisms.getOrDefault(user.getName(), List.of())
                : List.of();
    }

    public List<AclBinding> aclsOf(KafkaPrincipal user) {
        return acls.stream()
                .filter(acl -> acl.entry().principal().equals(user.toString()))
                .toList();
    }

    /** Returns the user's highest role at any host. */
    public Optional<HttpRole> roleOf(KafkaPrincipal user) {
        return acls.stream()
                .filter(acl -> RoleAcls.roleOf(acl).isPresent())
                .map(acl -> acl.entry().host())
                .distinct()
                .flatMap(host -> new PrincipalAcls(user, host, acls).role().stream())
                .max(HttpRole::compareTo);
    }

    public Accounts with(Collection<AclBinding> added, Collection<AclBinding> removed) {
        Set<AclBinding> changed = new HashSet<>(acls);
        changed.addAll(added);
        removed.forEach(changed::remove);
        return new Accounts(mechanisms, changed);
    }

    Accounts without(KafkaPrincipal user) {
        Map<String, List<ScramMechanism>> others = new HashMap<>(mechanisms);
        others.keySet().removeIf(name -> user.equals(new KafkaPrincipal(KafkaPrincipal.USER_TYPE, name)));
        return new Accounts(others, acls).with(List.of(), aclsOf(user));
    }

    /**
     * Returns the administrators if a change leaves none, else no names. Those with a password count first: another name may be a
     * typing error, or belong to a user who is gone.
     */
    Set<String> lastAdministrators(Accounts changed) {
        for (boolean withPassword : List.of(true, false)) {
            Set<String> present = administrators(withPassword);
            if (!present.isEmpty()) {
                return changed.administrators(withPassword).isEmpty() ? present : Set.of();
            }
        }
        return Set.of();
    }

    private Set<String> administrators(boolean withPassword) {
        return (withPassword ? mechanisms.keySet() : names())
                .stream()
                        .filter(name -> roleOf(Principals.of(name)).equals(Optional.of(HttpRole.ADMINISTER)))
                        .collect(Collectors.toCollection(TreeSet::new));
    }
}
