package dev.millrace.broker.authorizer;

import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.metadata.image.ImageChange;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.metadata.authorizer.ClusterMetadataAuthorizer;
import org.apache.kafka.metadata.authorizer.StandardAcl;

/** Copies the ACLs of the images to an authorizer, which other threads ask meanwhile. Metadata loop only. */
final class AclFeed {

    private final ClusterMetadataAuthorizer authorizer;

    /** The authorizer knows ACLs by id. These ids never leave the process. */
    private final Map<AclBinding, Uuid> ids = new HashMap<>();

    private long lastId;

    AclFeed(ClusterMetadataAuthorizer authorizer) {
        this.authorizer = authorizer;
    }

    /** Call once, before the first change. */
    void load(ClusterImage image) {
        Map<Uuid, StandardAcl> all = new HashMap<>();
        image.clients().acls().forEach(acl -> all.put(newId(acl), StandardAcl.fromAclBinding(acl)));
        authorizer.loadSnapshot(all);
        authorizer.completeInitialLoad();
    }

    /**
     * Applies the ACLs one by one. Denials come first and go last, so that no state in between allows a request that
     * both images refuse.
     */
    void apply(ImageChange change) {
        Set<AclBinding> after = change.after().clients().acls();
        change.changedAcls().stream()
                .filter(acl -> after.contains(acl) != ids.containsKey(acl))
                .sorted(Comparator.comparingInt(acl -> turn(acl, after.contains(acl))))
                .toList()
                .forEach(this::toggle);
    }

    private static int turn(AclBinding acl, boolean added) {
        if (acl.entry().permissionType() == AclPermissionType.DENY) {
            return added ? 0 : 3;
        }
        return added ? 1 : 2;
    }

    private void toggle(AclBinding acl) {
        Uuid id = ids.remove(acl);
        if (id == null) {
            authorizer.addAcl(newId(acl), StandardAcl.fromAclBinding(acl));
        } else {
            authorizer.removeAcl(id);
        }
    }

    private Uuid newId(AclBinding acl) {
        Uuid id = new Uuid(1, ++lastId);
        ids.put(acl, id);
        return id;
    }
}
