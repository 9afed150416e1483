<?xml version="1.0" encoding="UTF-8"?>
<!--
  In the replies of calls.proto, an optional 64-bit field is a figure that can be unknown. protoc's getter would return 0
  for it, which reads as a portfolio that is worth nothing. This makes the getter throw, and keeps the released types.
  protoc has no option or insertion point for that. Running it twice changes nothing. UnknownFiguresTest checks every field.
-->
<project name="unknown-figures" default="guard">
  <target name="guard">
    <!-- The indentation tells a message's getter from its builder's, which stays as it is. -->
    <replaceregexp encoding="UTF-8" flags="g">
      <regexp pattern="&lt;code>optional s?int64 .*\R.*\R   \*/\R  @java.lang.Override\R  public long get(\w+)\(\) \{(?=\R)"/>
      <substitution expression="\0 if (!has\1()) throw new java.util.NoSuchElementException(&quot;this figure is unknown; check has\1() before get\1()&quot;);"/>
      <fileset dir="${calls}" includes="*.java" excludes="*Request.java"/>
    </replaceregexp>
    <!-- Reflection calls the getters, and libraries rely on its contract: an absent field has its default value. -->
    <replaceregexp encoding="UTF-8">
      <regexp pattern="// @@protoc_insertion_point\(class_scope:.*"/>
      <substitution expression="@java.lang.Override public java.lang.Object getField(com.google.protobuf.Descriptors.FieldDescriptor field) {
        return field.hasPresence() &amp;&amp; !hasField(field) &amp;&amp; field.getJavaType() == com.google.protobuf.Descriptors.FieldDescriptor.JavaType.LONG
        ? field.getDefaultValue() : super.getField(field); }"/>
      <fileset dir="${calls}" includes="*.java">
        <contains text="this figure is unknown"/>
      </fileset>
    </replaceregexp>
  </target>
</project>
