package dev.millrace.broker.metadata.image;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/**
 * The client quotas, SCRAM credentials and ACLs of the cluster. Immutable; any thread.
 *
 * @param quotas the quotas of each entity, by quota key
 * @param credentials the SCRAM credentials of each user, by mechanism, in Kafka's text format
 */
public record ClientImage(
        Map<ClientQuotaEntity, Map<String, Double>> quotas,
        Map<String, Map<String, String>> credentials,
        Set<AclBinding> acls) {

    static final ClientImage NONE = new ClientImage(Map.of(), Map.of(), Set.of());

    ClientImage withQuota(ClientQuotaEntity entity, String key, @Nullable Double value) {
        return new ClientImage(with(quotas, entity, key, value), credentials, acls);
    }

    ClientImage withCredential(String user, String mechanism, @Nullable String credential) {
        return new ClientImage(quotas, with(credentials, user, mechanism, credential), acls);
    }

    ClientImage withAcl(AclBinding acl) {
        return new ClientImage(quotas, credentials, Acls.with(acls, acl));
    }

    ClientImage withoutAcl(AclBinding acl) {
        return new ClientImage(quotas, credentials, Acls.without(acls, acl));
    }

    private static <K, V> Map<K, Map<String, V>> with(
            Map<K, Map<String, V>> all, K owner, String key, @Nullable V value) {
        // A persistent map: a copy for each of many thousand users would make the load of an image quadratic.
        PMap<K, Map<String, V>> owners =
                all instanceof PMap<K, Map<String, V>> shared ? shared : HashTreePMap.from(all);
        Map<String, V> ofOwner = new TreeMap<>(all.getOrDefault(owner, Map.of()));
        if (value == null) {
            ofOwner.remove(key);
        } else {
            ofOwner.put(key, value);
        }
        return ofOwner.isEmpty() ? owners.minus(owner) : owners.plus(owner, Map.copyOf(ofOwner));
    }
}
