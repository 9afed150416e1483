/**
 * Object stores for the audit archive and for backups: a folder, or an S3 bucket. It knows nothing
 * of what the objects hold, and its messages never contain a credential or a store's own text.
 */
package io.rialto.node.objects;
