<#-- A line for each library, for the class Licenses: its jar in lib, name, address and licences, with tabs between. -->
<#list dependencyMap as entry>
<#assign library = entry.getKey()/>
${library.groupId}.${library.artifactId}-${library.version}	${library.name!library.artifactId}	${library.url!""}	${entry.getValue()?join("\t")}
</#list>
