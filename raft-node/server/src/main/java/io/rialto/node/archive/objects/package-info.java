/**
 * Object stores for the audit archive and for backups: a folder, or an S3 bucket. It knows nothing
 * of what the objects hold, and its messages never contain a credential or a store's own text.
 *
 * <p>Must do no I/O on the apply thread.
 */
package io.rialto.node.archive.objects;
