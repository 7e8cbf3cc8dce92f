package dev.millrace.broker;

import java.util.List;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialUpsertion;

/** The SCRAM credentials and ACLs with which a new cluster starts. The caller has checked them, since each list is one write. */
public record FirstAccess(List<ScramCredentialUpsertion> users, List<AclBinding> acls) {

    @Override
    public String toString() {
        return users.size() + " users and " + acls.size() + " ACLs";
    }
}
