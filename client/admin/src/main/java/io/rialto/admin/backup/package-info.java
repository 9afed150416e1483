/** The verbs that take backups and restore them; the node's own program does the work. */
package io.rialto.admin.backup;
