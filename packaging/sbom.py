# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
"""Writes PACKAGE.cdx.json, a package's software bill of materials in CycloneDX 1.5. It is as reproducible as the
package: its time is that of the commit, and its serial number derives from the package's digest."""
import datetime
import json
import pathlib
import uuid

import checksums
import components
import staging

# Trivy ignores Debian packages unless a component names their distribution.
DISTRIBUTION = {"type": "operating-system", "bom-ref": "debian", "name": "debian", "version": components.DEBIAN_RELEASE}


def describe(component: components.Component) -> dict[str, object]:
    entry: dict[str, object] = {"type": "library", "bom-ref": component.purl, "name": component.name}
    if component.version:
        entry["version"] = component.version
    if component.licence:
        is_spdx = not component.purl.startswith("pkg:deb/")
        entry["licenses"] = [{"expression": component.licence} if is_spdx else {"license": {"name": component.licence}}]
    # Trivy reads the source package from its own properties, not from the purl.
    properties = {"hanse:inclusion": component.inclusion, "aquasecurity:trivy:SrcName": component.source_name,
                  "aquasecurity:trivy:SrcVersion": component.source_version}
    return entry | {"purl": component.purl,
                    "properties": [{"name": name, "value": value} for name, value in properties.items() if value]}


def components_of(package: pathlib.Path, machine: staging.Machine) -> list[components.Component]:
    """The .deb uses the system's shared libraries, and the wheel uses the system's glibc (archives.py)."""
    debian = components.debian_libraries(machine, has_libraries=package.suffix != ".deb",
                                         has_glibc=package.suffix not in (".deb", ".whl"))
    by_purl = {component.purl: component for component in (*debian, *components.in_every_package(machine))}
    return sorted(by_purl.values())


def write(package: pathlib.Path, machine: staging.Machine) -> pathlib.Path:
    digest, listed = checksums.sha256_of(package), components_of(package, machine)
    document = {
        "bomFormat": "CycloneDX",
        "specVersion": "1.5",
        "serialNumber": uuid.uuid5(uuid.NAMESPACE_URL, f"urn:sha256:{digest}").urn,
        "version": 1,
        "metadata": {
            "timestamp": datetime.datetime.fromtimestamp(staging.built_at(), datetime.UTC).isoformat(),
            "component": {"type": "application", "bom-ref": package.name, "name": "hanse", "version": staging.version(),
                          "licenses": [{"expression": "Apache-2.0"}],
                          "hashes": [{"alg": "SHA-256", "content": digest}]},
        },
        "components": [DISTRIBUTION, *map(describe, listed)],
        "dependencies": [{"ref": package.name, "dependsOn": [component.purl for component in listed]}],
    }
    path = package.with_name(f"{package.name}.cdx.json")
    staging.write(path, json.dumps(document, indent=2) + "\n")
    return path
